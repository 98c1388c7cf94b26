@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.console.contracts.TypePage
@param View view
@param TypePage model
!{var use = model.use(); var sample = model.sample();}
@template.layout(view = view, title = use.type(), content = @`@template.ui.live(view = view, active = !sample.isCurrent(), seconds = 1, content = @`
  @template.ui.head(title = use.type(), parent = "Contracts", parentHref = "contracts", badges = @`@if(use.kind() != null)@template.ui.badge(text = use.kind())@endif`, actions = @`@template.sample.age(view = view, sample = sample)`)
  @template.ui.outages(view = view, outages = sample.outages())
  @template.ui.outages(view = view, outages = model.outages())
  @if(use.publishers().isEmpty() && use.readers().isEmpty())
    @template.sample.nothing(sample = sample, title = "This type is unknown", icon = "contracts", content = @`No database that answers knows it.`)
  @else
    <div class="columns">
      @template.ui.card(id = "publishers", title = "Published by", content = @`
        @if(use.publishers().isEmpty())
          <p class="muted">Nobody known. The publisher may be of an earlier release, use another database, or run without Tidings.</p>
        @else
          @template.ui.table(label = "Publishers", head = @`<th>Service</th><th>To</th>`, content = @`
            @for(var each : use.publishers())
              <tr>
                <th scope="row"><a href="${view.link("flow", "service", each.service())}">@template.ui.service(view = view, name = each.service())</a>@if(!each.publication().isObserved()) <span class="sub">Declared, but not yet seen</span>@endif</th>
                <td class="wrap">@if(each.publication().exchange().isEmpty())<span class="muted">to the sender of the command</span>@else${each.publication().routingKey()} <span class="sub">${each.publication().exchange()}</span>@endif</td>
              </tr>
            @endfor
          `)
        @endif
      `)
      @template.ui.card(id = "readers", title = "Read by", content = @`
        @if(use.readers().isEmpty())
          <p class="muted">Nobody known. A reader may use another database, or run without Tidings.</p>
        @else
          @template.ui.table(label = "Readers", head = @`<th>Queue</th><th>Version</th>`, content = @`
            @for(var each : use.readers())
              <tr>
                <th scope="row"><a href="${view.link("flow/queue", "service", each.service(), "queue", each.queue())}">${each.queue()}</a> <span class="sub">@template.ui.service(view = view, name = each.service())</span></th>
                <td>@if(each.pattern() != null)any, by <code>${each.pattern()}</code>@elseif(each.versions().isEmpty())<span class="muted">not announced</span>@else${String.join(", ", each.versions())}@endif</td>
              </tr>
            @endfor
          `)
        @endif
      `)
    </div>
    @for(var contract : model.contracts())
      @template.ui.card(title = "Version " + contract.version() + ", as " + view.nameOf(contract.service()) + " reads it", hint = String.join(", ", contract.queues()), content = @`
        @if(contract.structures().isEmpty())
          <p class="muted">Its fields are unknown: the service could not describe the type, or this console cannot read the description.</p>
        @else
          @template.ui.table(label = "Fields of version " + contract.version() + " in " + view.nameOf(contract.service()), head = @`<th>Field</th><th>Value</th><th><span class="unseen">Notes</span></th>`, content = @`
            !{var structures = contract.structures();}
            @for(var structure : structures)
              @if(structures.size() > 1 || structure.fields().isEmpty())<tr class="contract-record"><th colspan="3" scope="rowgroup">${structure.name()}@if(structure.fields().isEmpty()) has no fields@endif</th></tr>@endif
              @for(var field : structure.fields())
                <tr class="contract-field">
                  <th scope="row" class="mono">${field.name()}</th>
                  <td class="wrap">${field.value()}</td>
                  <td>@if(structure == structures.getFirst() && field.name().equals(contract.subject()))@template.ui.badge(tone = Tone.INFO, text = "subject: sets the order")@endif @if(field.isPersonal())@template.ui.badge(tone = Tone.INFO, text = "personal, encrypted")@endif @if(field.isOptional())@template.ui.badge(text = "optional")@endif</td>
                </tr>
              @endfor
            @endfor
          `)
        @endif
      `)
    @endfor
    @if(model.contracts().isEmpty() && model.outages().isEmpty())
      @template.ui.empty(title = "No reader announces a contract", icon = "contracts", content = @`The fields appear here when a reader announces its contracts: with <code>announceContracts</code> in plain Java, or with the module <code>tidings-contracts</code> in Spring Boot.`)
    @endif
  @endif
`)`)
