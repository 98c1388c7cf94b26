@param String what = "The body"
<p class="restricted">@template.ui.icon(name = "lock")<span>${what}: only the roles reader and operator see this.</span></p>
