@import dev.tidings.console.web.View
@import gg.jte.Content
@param View view
@param String title
@param Content content
@template.document(view = view, title = title, content = @`
<main class="gate">
  <img src="${view.asset("icon.svg")}" alt="Tidings" width="44" height="44">
  <h1>${title}</h1>
  ${content}
</main>
`)
