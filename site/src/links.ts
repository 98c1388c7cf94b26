// Checks the built site. VitePress' own check knows neither anchors nor the Javadoc.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { LINK } from './pages'

const ORIGIN = 'http://site.invalid'
const REFERENCE = /<(a|img|link|script)\s[^>]*?\b(?:href|src)="([^"]*)"/g

/** Throws if a link is broken, or if a page loads anything from another host. */
export function checkLinks(directory: string, base: string) {
  const read = (file: string) => readFileSync(join(directory, file), 'utf8')

  function isValid(tag: string, url: URL): boolean {
    if (url.origin !== ORIGIN) return tag === 'a' || url.protocol === 'data:'
    const file = decodeURIComponent(url.pathname.replace(/\/$/, '/index.html')).slice(base.length)
    if (!url.pathname.startsWith(base) || !existsSync(join(directory, file))) return false
    return !url.hash || file.startsWith('api/') || read(file).includes(`id="${decodeURIComponent(url.hash.slice(1))}"`)
  }

  function referencesOf(page: string): string[][] {
    if (page.endsWith('.html')) return [...read(page).matchAll(REFERENCE)].map(([, tag, target]) => [tag, target])
    const isMarkdown = page === 'llms.txt' || (page.endsWith('.md') && !/^(api|source)\//.test(page))
    return isMarkdown ? [...read(page).matchAll(LINK)].map(([, target]) => ['a', target]) : []
  }

  const problems = readdirSync(directory, { recursive: true, encoding: 'utf8' }).flatMap((page) =>
    referencesOf(page)
      .filter(([tag, target]) => !isValid(tag, new URL(target, ORIGIN + base + page)))
      .map(([, target]) => `${page}: ${target}`)
  )
  if (problems.length > 0) throw new Error(`Broken links, or files of other hosts:\n${problems.join('\n')}`)
}
