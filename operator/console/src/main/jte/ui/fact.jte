@import gg.jte.Content
@param String label
@param String text = null
@param boolean mono = false
@param Content content = null
@if(content != null || (text != null && !text.isEmpty()))
  <div><dt>${label}</dt><dd class="${mono ? "mono" : null}">${text}${content}</dd></div>
@endif
