@import dev.tidings.console.overview.Gist
@import dev.tidings.console.overview.Overview
@import dev.tidings.console.web.View
@param View view
@param Overview model
!{var sample = model.sample(); var verdict = model.verdict();}
@template.layout(view = view, title = "Overview", content = @`@template.sample.live(view = view, sample = sample, content = @`
  @template.ui.head(title = "Overview", actions = @`@template.sample.age(view = view, sample = sample)`)
  <section id="verdict" class="card verdict ${verdict.tone().css()}">
    <div class="verdict-head">
      <span class="verdict-icon">@template.ui.icon(name = verdict.icon())</span>
      <div><h2>${verdict.title()}</h2><p>${verdict.text()}</p></div>
    </div>
    @if(!sample.findings().isEmpty() || !sample.outages().isEmpty())
      <ol id="findings" class="findings">
        @for(var outage : sample.outages())
          <li class="finding outage tone-error" data-code="outage">
            <span class="finding-icon">@template.ui.icon(name = "error")<span class="unseen">error</span></span>
            <div class="finding-text">
              <div class="finding-head"><h3>Cannot check ${view.about(outage)}</h3></div>
              <p class="finding-what">${Gist.sentence(outage.reason())}</p>
              <p class="finding-remedy">${outage.remedy()}</p>
            </div>
          </li>
        @endfor
        @for(var group : model.groups())
          @for(var finding : group.shown())@template.overview.finding(view = view, finding = finding, first = finding.equals(sample.findings().getFirst()), advised = !group.repeats(finding))@endfor
          @if(!group.folded().isEmpty())
            <li id="more-${group.id()}" class="findings-more"><details>
              <summary>${group.folded().size() + group.omitted()} more of this kind</summary>
              <ol class="findings">@for(var finding : group.folded())@template.overview.finding(view = view, finding = finding, advised = !group.repeats(finding))@endfor</ol>
              @if(group.omitted() > 0)<p class="muted small">${group.omitted()} are not listed here. <a href="api/v1/doctor">The JSON report</a> has all.</p>@endif
            </details></li>
          @endif
        @endfor
      </ol>
    @endif
  </section>
  @if(!sample.flow().services().isEmpty())@template.overview.news(view = view, comparison = sample.lastHour())@endif
  @if(!sample.flow().services().isEmpty())@template.overview.services(view = view, model = model)@endif
  !{var unrecorded = model.unrecorded();}
  <details id="unchecked" class="unchecked" open="${!sample.hasBroker() || !unrecorded.isEmpty()}">
    <summary>Not checked</summary>
    <ul>
      @if(!sample.hasBroker())
        <li><strong>The broker.</strong> The console has no address for it, so a queue without a consumer can go unnoticed. Set <code>TIDINGS_BROKER_URI</code>, or <code>TIDINGS_BROKER_KAFKA_SERVERS</code> for Kafka.</li>
      @endif
      @if(!unrecorded.isEmpty())
        <li><strong>Circuit breakers and stuck handlers of ${String.join(", ", view.namesOf(unrecorded))}.</strong> No instance of this release has started there. <code>tidings doctor --health URL</code> asks an instance.</li>
      @endif
      @if(sample.hasPolicies())
        <li>The arguments and policies of queues. <code>tidings doctor --management URL</code> checks them.</li>
      @endif
      <li>An instance that has lost its database. Only its health endpoint tells of that.</li>
    </ul>
  </details>
`)`)
