@import gg.jte.Content
@param String label
@param Content head
@param Content content
<div class="table">
  <table aria-label="${label}">
    <thead><tr>${head}</tr></thead>
    <tbody>${content}</tbody>
  </table>
</div>
