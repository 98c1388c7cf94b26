@import dev.tidings.console.message.FoundPage
@import dev.tidings.console.web.*
@import dev.tidings.operations.find.*
@param View view
@param FoundPage model
!{var found = model.found(); var coverage = model.coverage(view);}
@template.layout(view = view, title = "Find " + model.text(), content = @`
  @template.message.search(view = view, text = model.text())
  @if(found.hits().size() > 1 || !found.stops().isEmpty() || !coverage.query().ages().isAny() || !view.query("service").isEmpty())
    @template.ui.filter(action = "message/find", content = @`
      @template.ui.hidden(name = "text", value = model.text())
      @template.ui.hidden(name = "list", value = true)
      @template.ui.select(name = "service", label = "Service", value = view.query("service"), options = view.services(), naming = view::nameOf)
      @template.ui.ages(view = view)
    `)
  @endif
  @template.ui.outages(view = view, outages = model.outages())
  @if(!found.stops().isEmpty())
    @template.ui.notice(tone = found.hits().isEmpty() ? Tone.WARNING : Tone.NEUTRAL, content = @`
      <p><strong>The search stopped early.</strong></p>
      <ul class="find-lines" id="stops">@for(var stop : found.stops())<li>${stop.sentence(view.nameOf(stop.service()))}</li>@endfor</ul>
      @if(found.next() != null)
        <p class="actions">
          <a class="button small" rel="next" href="${view.here("after", found.next(), "list", true, "long", null)}">Continue from there</a>
          @if(found.stops().stream().anyMatch(stop -> stop.why() == Found.Why.TIME))
            <a class="button small" rel="nofollow" href="${view.here("after", found.next(), "list", true, "long", true)}">Continue for ten seconds</a>
          @endif
        </p>
      @endif
    `)
  @endif
  @if(!found.hits().isEmpty())
    @template.ui.card(title = Formats.plural(found.hits().size(), "result"), id = "hits", actions = model.story() == null ? null : @`
      <a class="button small" id="story" href="${model.story()}">@template.ui.icon(name = "message") See the story</a>
    `, content = @`
      @template.ui.table(label = "Results", head = @`<th>Result</th><th>State</th><th>Found in</th><th>When</th>`, content = @`
        @for(var hit : found.hits())
          <tr>
            <th scope="row"><a href="${FoundPage.address(hit)}">${hit.name()}</a><span class="sub clamp">${hit.subject()}</span><span class="sub">@template.ui.service(view = view, name = hit.service())</span></th>
            <td class="wrap">
              @template.ui.badge(tone = FoundPage.tone(hit), text = hit.condition())
              @if(hit.place() == Place.FAILED)<span class="sub">#${hit.number()} · ${hit.queue()}</span>@endif
              @if(hit.error() != null)<span class="sub">${hit.error()}</span>@endif
            </td>
            <td class="wrap">${hit.foundIn()}<span class="sub mono">${hit.match().excerpt()}</span></td>
            <td class="nowrap">@if(hit.at() != null)@template.ui.time(view = view, at = hit.at())@endif</td>
          </tr>
        @endfor
      `)
    `)
  @elseif(!coverage.services().isEmpty())
    @template.ui.empty(title = model.nothing(), icon = "search", content = @`
      @if(!view.mayRead())
        <strong>Your role does not search bodies.</strong>
      @elseif(found.isNowhere() && model.outages().isEmpty() && view.query("service").isEmpty())
        <strong>${Coverage.NOT_FAILED}</strong>
      @endif
      ${coverage.aboutHandled()}
    `)
  @endif
  @if(!coverage.services().isEmpty())
    @template.ui.card(title = "Where the search looks", id = "coverage", content = @`
      <dl class="facts">
        @template.ui.fact(label = "Searched", content = @`<ul class="find-lines">@for(var line : coverage.searched())<li>${line}</li>@endfor</ul>`)
        @template.ui.fact(label = "Not searched", content = @`<ul class="find-lines">@for(var line : coverage.notSearched())<li>${line}</li>@endfor</ul>`)
      </dl>
    `)
  @endif
`)
