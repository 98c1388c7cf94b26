@import dev.tidings.console.contracts.ContractsPage
@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@param View view
@param ContractsPage model
!{var sample = model.sample();}
@template.layout(view = view, title = "Contracts", content = @`@template.sample.live(view = view, sample = sample, content = @`
  @template.ui.head(title = "Contracts", lead = "The types of messages, who publishes them, and which version each reader expects.", actions = @`@template.sample.age(view = view, sample = sample)`)
  @template.ui.outages(view = view, outages = sample.outages())
  @if(!sample.types().isEmpty())
    @template.ui.filter(action = "contracts", active = model.isFiltered(), content = @`
      @template.ui.select(name = "service", label = "Service", value = view.query("service"), options = view.services(), naming = view::nameOf)
      @template.ui.field(name = "type", label = "Type contains", value = view.query("type"))
    `)
  @endif
  @if(sample.types().isEmpty())
    @template.sample.nothing(sample = sample, title = "No type is known yet", icon = "contracts", content = @`A type appears here when a service that publishes or reads it has started with a store.`)
  @elseif(model.types().isEmpty())
    @template.ui.empty(title = "No type matches", icon = "search", content = @`<a href="contracts">See all ${Formats.plural(sample.types().size(), "type")}.</a>`)
  @else
    @template.ui.card(id = "types", content = @`
      @template.ui.table(label = "Types", head = @`<th>Type</th><th>Kind</th><th>Published by</th><th>Read by</th><th>Versions read</th>`, content = @`
        @for(var use : model.rows())
          !{var versions = use.versions();}
          <tr data-type="${use.type()}">
            <th scope="row"><a href="${view.link("contracts/type", "type", use.type())}">${use.type()}</a></th>
            <td class="muted">${use.kind() == null ? "unknown" : use.kind()}</td>
            <td class="wrap">@if(use.publishers().isEmpty())<span class="muted">nobody known</span>@else@template.ui.services(view = view, names = ContractsPage.publishers(use))@endif</td>
            <td class="wrap">@if(use.readers().isEmpty())<span class="muted">nobody known</span>@else@template.ui.services(view = view, names = ContractsPage.readers(use))@endif</td>
            <td>@if(!versions.isEmpty())<span class="row">@for(var version : versions)@template.ui.badge(tone = versions.size() > 1 ? Tone.INFO : Tone.NEUTRAL, text = version) @endfor</span>@elseif(!use.readers().isEmpty())<span class="muted">not announced</span>@endif</td>
          </tr>
        @endfor
      `)
      @template.ui.pager(text = model.rows().size() < model.types().size() ? model.rows().size() + " of " + Formats.number(model.types().size()) + " types. The filter finds the others." : Formats.plural(model.types().size(), "type") + ". Programs without Tidings or without a store are not listed.")
    `)
  @endif
`)`)
