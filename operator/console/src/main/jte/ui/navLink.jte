@import dev.tidings.console.web.View
@param View view
@param String section
@param String text
@param String rest = ""
<a href="${view.link(section)}" aria-current="${view.section().equals(section) ? "page" : null}">@template.ui.icon(name = section.isEmpty() ? "overview" : section)<span>${text}<span class="wide-only">${rest}</span></span><span class="menu-count" role="img" data-count="${section.isEmpty() ? "overview" : section}" hidden></span></a>
