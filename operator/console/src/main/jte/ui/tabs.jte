@import gg.jte.Content
@param String label
@param Content content
<nav class="tabs" aria-label="${label}">${content}</nav>
