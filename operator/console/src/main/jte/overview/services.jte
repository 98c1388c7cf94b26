@import dev.tidings.console.overview.Overview
@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.Formats
@import dev.tidings.console.web.Tone
@import dev.tidings.console.web.View
@import dev.tidings.operations.doctor.Finding.Severity
@param View view
@param Overview model
!{var flow = model.sample().flow();}
@template.ui.card(id = "services", title = "Services", actions = @`<a class="button small quiet" href="flow">See the flow @template.ui.icon(name = "right")</a>`, content = @`
  @template.ui.table(label = "Services", head = @`<th>Service</th><th>Findings</th><th class="number">In its queues</th><th class="number">Outbox</th><th class="number">Retries</th><th class="number">Dead letters</th><th class="number">Active sagas</th>`, content = @`
    @for(var service : flow.services())
      !{var name = service.name(); var backlogs = service.backlogs(); long errors = model.count(service, Severity.ERROR); long warnings = model.count(service, Severity.WARNING);}
      <tr id="service-${name}">
        <th scope="row"><a href="${view.link("flow", "service", name)}">@template.ui.service(view = view, name = name)</a></th>
        <td><span class="row">
          @if(errors > 0)@template.ui.badge(tone = Tone.ERROR, text = Formats.plural(errors, "problem"))@endif
          @if(warnings > 0)@template.ui.badge(tone = Tone.WARNING, text = Formats.plural(warnings, "warning"))@endif
          @if(errors + warnings == 0)<span class="service-fine">@template.ui.icon(name = "ok") none</span>@endif
        </span></td>
        @template.sample.waiting(waiting = flow.waitingFor(name), href = view.link("flow", "service", name))
        @template.sample.waiting(waiting = backlogs.outbox(), href = view.link("failed/outbox", "service", name))
        @template.sample.waiting(waiting = backlogs.retries(), href = view.link("failed/retries", "service", name))
        @template.sample.waiting(waiting = backlogs.deadLetters(), href = view.link("failed", "service", name), tone = Tone.WARNING)
        @if(backlogs.stuckSagas().count() > 0)
          <td class="number"><a class="figure tone-neutral" href="${view.link("sagas", "service", name)}">${Figures.count(backlogs.activeSagas())}</a> <span class="sub toned tone-error">${Figures.count(backlogs.stuckSagas())} stuck</span></td>
        @else
          @template.sample.waiting(waiting = backlogs.activeSagas(), href = view.link("sagas", "service", name))
        @endif
      </tr>
    @endfor
  `)
`)
