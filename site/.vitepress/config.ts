import { slug } from 'github-slugger'
import { defineConfig, type MarkdownRenderer } from 'vitepress'
import { checkLinks } from '../src/links'
import { publishRedirects } from '../src/moved'
import { PAGES, publishMarkdown, sidebar, stagePages } from '../src/pages'
import { search } from '../src/search'

const base = `/${process.env.TIDINGS_SITE_BASE ?? ''}/`.replace(/\/+/g, '/')

function diagrams(markdown: MarkdownRenderer) {
  markdown.core.ruler.push('diagrams', ({ tokens }) => {
    for (const token of tokens.filter(({ type, info }) => type === 'fence' && info === 'mermaid')) {
      token.type = 'html_block'
      token.content = `<Diagram source="${encodeURIComponent(token.content)}" />`
    }
  })
}

/** VitePress' router does not know plain HTML files, such as the Javadoc. It ignores a link with a target. */
function plainPages(markdown: MarkdownRenderer) {
  markdown.core.ruler.push('plain-pages', ({ tokens }) => {
    for (const token of tokens.flatMap(({ children }) => children ?? []))
      if (/^\..*\.html$/.test(token.attrGet('href') ?? '')) token.attrSet('target', '_self')
  })
}

/** Gives each cell the name of its column, for narrow screens. */
function columnNames(markdown: MarkdownRenderer) {
  markdown.core.ruler.push('column-names', ({ tokens }) => {
    let names: string[] = []
    let column = 0
    tokens.forEach((token, index) => {
      if (token.type === 'table_open') names = []
      if (token.type === 'tr_open') column = 0
      if (token.type === 'th_open') names.push(tokens[index + 1].content.replaceAll('`', ''))
      const name = token.type === 'td_open' && names[column++]
      if (name) token.attrSet('data-column', name)
    })
  })
}

stagePages()

export default defineConfig({
  title: 'Tidings',
  description: 'Events between Java services that commit with your transaction, and take effect once.',
  base,
  srcDir: PAGES,
  outDir: 'target/html',
  cacheDir: 'target/cache',
  head: [['link', { rel: 'icon', href: `${base}icon.svg` }]],
  metaChunk: true,
  markdown: {
    anchor: { slugify: (heading) => slug(heading) }, // the same anchors as in a git viewer
    attrs: { disable: true },
    config: (markdown) => void markdown.use(diagrams).use(plainPages).use(columnNames)
  },
  vite: { build: { chunkSizeWarningLimit: 2000 } },
  buildEnd: ({ outDir, site }) => {
    publishMarkdown(outDir, site.title, site.description)
    publishRedirects(outDir)
    checkLinks(outDir, base)
  },
  themeConfig: {
    logo: '/icon.svg',
    nav: [
      { text: 'Guide', link: '/guide/concepts', activeMatch: '^/guide/' },
      { text: 'Operations', link: '/operations/running', activeMatch: '^/operations/' },
      { text: 'Reference', link: '/reference/configuration', activeMatch: '^/reference/' },
      { text: 'All pages', link: '/contents' },
      { text: 'Javadoc', link: '/api/index.html', target: '_self' }
    ],
    sidebar: sidebar(),
    search: { provider: 'local', options: search },
    footer: { message: 'Apache License 2.0' }
  }
})
