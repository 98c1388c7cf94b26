@param boolean required = false
<label class="field"><span>Why? <span class="muted">@if(!required)Optional. @endif It goes into the audit trail.</span></span><input type="text" name="why" maxlength="1000" required="${required}" autocomplete="off"></label>
