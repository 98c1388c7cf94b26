@import dev.tidings.console.overview.Gist
@import dev.tidings.console.overview.Remedy
@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.View
@import dev.tidings.operations.doctor.Finding
@param View view
@param Finding finding
@param boolean linked = true
@param boolean advised = true
@param boolean first = false
!{var tone = Figures.tone(finding.severity()); var remedy = Remedy.of(finding);}
<li class="finding ${tone.css()}" data-code="${finding.code()}" data-service="${finding.service()}">
  <span class="finding-icon">@template.ui.icon(name = tone.word())<span class="unseen">${tone.word()}</span></span>
  <div class="finding-text">
    <div class="finding-head">
      <h3>${finding.kind() == null ? view.about(finding) : finding.title()}</h3>
      @if(!finding.service().isEmpty())<span class="finding-service">${view.nameOf(finding.service())}</span>@endif
      @if(!finding.title().equals(finding.about()))<span class="finding-about">${view.about(finding)}</span>@endif
    </div>
    <p class="finding-what">${Gist.of(finding)}</p>
    @if(advised && !remedy.advice().isEmpty())<p class="finding-remedy">${remedy.advice()}</p>@endif
  </div>
  @if(linked && remedy.href() != null)<a class="button small${first ? " primary" : ""}" href="${remedy.href()}">${remedy.label()}<span class="unseen">: ${view.about(finding)}</span>@template.ui.icon(name = "right")</a>@endif
</li>
