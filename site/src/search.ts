// VitePress sends the functions of MiniSearch to the browser as text, so they must use nothing from outside.
import type { DefaultTheme } from 'vitepress'

export const search: DefaultTheme.LocalSearchOptions = {
  detailedView: true,
  _render: (source, env, markdown) =>
    /^(source\/|adr\/|adapters\/|proof\/hazards|contents|index)/.test(env.relativePath) ? '' : markdown.render(source, env),
  miniSearch: {
    options: {
      // People type whole questions. So this drops small words, and the usual endings.
      processTerm: (term) => {
        const word = term.toLowerCase()
        if (/^(an?|and|are|avoid|can|do|does|for|how|i|in|is|it|my|of|on|per|s|the|to|what|when|which|why|with)$/.test(word)) return null
        return word.replace(/(?<=\w{3})ie[sd]$/, 'y').replace(/(?<=\w{3})(ing|ed|es|e|(?<!s)s)$/, '')
      }
    },
    searchOptions: {
      fuzzy: (term) => (term.length > 6 ? 1 : false),
      boostDocument: (id) => (/\/(project\/|proof\/|benchmark-method|reference\/(from-|glossary))/.test(id) ? 0.3 : 1)
    }
  }
}
