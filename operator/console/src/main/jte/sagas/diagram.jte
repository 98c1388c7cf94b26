@import dev.tidings.console.sagas.StepDiagram
@param StepDiagram diagram
<svg class="saga-diagram" role="img" aria-label="${diagram.text()}" width="${StepDiagram.WIDTH}" height="${diagram.height()}" viewBox="0 0 ${StepDiagram.WIDTH} ${diagram.height()}">
  @for(var node : diagram.nodes())
    @if(node.isCurrent())<rect class="saga-current ${node.tone().css()}" x="0.5" y="${node.y() - 21}" width="${StepDiagram.WIDTH - 1}" height="${node.height() - 4}" rx="8"></rect>@endif
  @endfor
  @for(var line : diagram.lines())<path class="saga-line ${line.isAhead() ? "saga-ahead" : ""}" d="${line.path()}"></path>@endfor
  @for(int y : diagram.forks())<text class="saga-caption" x="${StepDiagram.BRANCH - 11}" y="${y}">At the same time</text>@endfor
  @for(var node : diagram.nodes())
    <g class="saga-node saga-${node.kind()} ${node.tone().css()}" transform="translate(${node.x()} ${node.y()})">
      <title>${node.step().name()}</title>
      <circle r="11"></circle>
      <path d="${node.sign()}"></path>
      <text class="saga-name" x="21" y="-3">${node.label()}</text>
      <text class="saga-detail" x="21" y="13">${node.detail()}</text>
      !{var notes = node.notes();}
      @for(int i = 0; i < notes.size(); i++)<text class="saga-note" x="21" y="${13 + StepDiagram.NOTE * (i + 1)}">${notes.get(i)}</text>@endfor
    </g>
  @endfor
</svg>
