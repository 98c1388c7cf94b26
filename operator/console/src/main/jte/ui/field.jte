@param String name
@param String label
@param String value = ""
@param String type = "text"
@param String placeholder = null
@param boolean required = false
<label class="field"><span>${label}</span><input type="${type}" name="${name}" value="${value}" placeholder="${placeholder}" required="${required}" autocomplete="off" spellcheck="false"></label>
