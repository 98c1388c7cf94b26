@import dev.tidings.console.sample.Figures
@import dev.tidings.console.web.Tone
@import dev.tidings.operations.flow.Waiting
@param Waiting waiting
@param String href = null
@param Tone tone = Tone.NEUTRAL
!{var age = Figures.age(waiting);}
<td class="number${Figures.count(waiting).equals("0") ? " zero" : ""}">@if(waiting.count() == 0)<span class="muted">${Figures.count(waiting)}</span>@elseif(href == null)<span class="figure ${tone.css()}">${Figures.count(waiting)}</span>@else<a class="figure ${tone.css()}" href="${href}">${Figures.count(waiting)}</a>@endif@if(!age.isEmpty()) <span class="sub">${age}</span>@endif</td>
