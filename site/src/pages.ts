// Copies the repository's Markdown to one folder for VitePress. It follows the links from the front page.
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, extname, join, relative, resolve } from 'node:path'
import type { DefaultTheme } from 'vitepress'

const ROOT = resolve('..')
const JAVADOC = resolve('target/apidocs')
const FRONT_PAGE = 'site/index.md'
const CONTENTS = 'docs/README.md'
export const LINK = /\]\(([^)#:]+)(#[^)]*)?\)/g

export const PAGES = resolve('target/pages')

const read = (file: string) => readFileSync(join(ROOT, file), 'utf8')

/** Returns the place of a file on the site. The manual is at the top, and the rest of the repository below `project`. */
function placeOf(file: string): string {
  if (file === FRONT_PAGE) return 'index.md'
  if (file === CONTENTS) return 'contents.md'
  return (file.startsWith('docs/') ? relative('docs', file) : `project/${file}`).replace(/README\.md$/, 'index.md')
}

function write(place: string, text: string) {
  mkdirSync(dirname(join(PAGES, place)), { recursive: true })
  writeFileSync(join(PAGES, place), text)
}

/** Copies a file and all that it links to, and returns the place to which a link must lead. */
function stage(file: string, seen: Set<string>): string {
  const place = placeOf(file)
  const javadoc = file.replace(/.*\/src\/main\/java\/(.*)\.java$/, '$1.html')
  if (file.endsWith('.java') && existsSync(join(JAVADOC, javadoc))) return `api/${javadoc}`
  if (/\.(png|svg|html)$/.test(file)) {
    cpSync(join(ROOT, file), join(PAGES, file.endsWith('.html') ? 'public' : '', place))
    return place
  }
  if (!file.endsWith('.md')) {
    const listing = `source/${file.replaceAll('.', '-')}.md`
    const code = `~~~${extname(file).slice(1)}\n${read(file).trimEnd()}\n~~~`
    write(listing, `# ${basename(file)}\n\nThis is \`${file}\` in the repository.\n\n${code}\n`)
    return listing
  }
  if (!seen.has(file)) {
    seen.add(file)
    const follow = (_: string, target: string, anchor = '') =>
      `](./${relative(dirname(place), stage(join(dirname(file), target), seen))}${anchor})`
    write(place, read(file).replace(LINK, follow))
  }
  return place
}

export function stagePages() {
  rmSync(PAGES, { recursive: true, force: true })
  cpSync(JAVADOC, join(PAGES, 'public/api'), { recursive: true })
  cpSync(join(ROOT, 'operator/console/src/main/resources/dev/tidings/console/assets/icon.svg'), join(PAGES, 'public/icon.svg'))
  stage(FRONT_PAGE, new Set())
}

/** Returns the headings of the table of contents, each with the titles and places of its pages. */
function contents() {
  return read(CONTENTS)
    .split('\n## ')
    .slice(1)
    .map((section) => ({
      heading: section.split('\n')[0],
      pages: [...section.matchAll(/^( *)- \[(.+)\]\((.+)\)/gm)].map(([, indent, title, target]) => ({
        title,
        place: placeOf(join('docs', target)),
        isNested: indent !== ''
      }))
    }))
}

export function sidebar(): DefaultTheme.SidebarItem[] {
  return contents().map(({ heading, pages }, index) => {
    const items: DefaultTheme.SidebarItem[] = []
    for (const { title, place, isNested } of pages) {
      const item = { text: title, link: `/${place}`.replace(/(index)?\.md$/, '') }
      const parent = items.at(-1)
      if (isNested && parent) Object.assign(parent, { collapsed: true, items: [...(parent.items ?? []), item] })
      else items.push(item)
    }
    return { text: heading, collapsed: index > 0, items }
  })
}

/** Puts the Markdown of each page beside its HTML, and lists it in llms.txt for coding assistants. */
export function publishMarkdown(directory: string, title: string, description: string) {
  cpSync(PAGES, directory, { recursive: true, filter: (source) => source !== join(PAGES, 'public') })
  const sections = contents().map(
    ({ heading, pages }) => `## ${heading}\n\n${pages.map(({ title, place }) => `- [${title}](${place})\n`).join('')}`
  )
  writeFileSync(join(directory, 'llms.txt'), [`# ${title}\n`, `> ${description}\n`, ...sections].join('\n'))
}
