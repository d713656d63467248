// Checks of references to pages: links in Markdown, paths in source files, the index, and the READMEs' number of links.
import { existsSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { files, read, root } from '../../tools/reference/repository.mjs'
import { anchors, linkTargets, parse } from './markdown.mjs'

export const index = 'docs/README.md'
export const readmeLinksMax = 25

const proseOf = (page) => parse(read(page)).prose

function localLinks(page, prose) {
  return linkTargets(prose)
    .filter((target) => !/^[a-z]+:/.test(target))
    .map((target) => {
      const [path, anchor] = target.split('#').map(decodeURIComponent)
      return { target, anchor, path: path ? join(dirname(page), path) : page }
    })
}

export function brokenLinks(page, prose = proseOf(page)) {
  return localLinks(page, prose).flatMap(({ target, path, anchor }) => {
    if (path.startsWith('..') || !existsSync(join(root, path))) return [`${target}: no such file`]
    const isMissing = anchor && path.endsWith('.md') && !anchors(proseOf(path)).includes(anchor)
    return isMissing ? [`${target}: no such heading`] : []
  })
}

// A path at the start of a word or of a string. That excludes URLs, which name the pages of other projects.
const mention = /(?<![\w./-])(?:\.\.\/)*\/?(docs\/[\w./-]*\w)/g

export function missingPaths(text) {
  // A decision record may be cited by its number alone.
  const exists = (path) =>
    existsSync(join(root, path)) || (/\/\d{4}$/.test(path) && files.some((file) => file.startsWith(`${path}-`)))
  return [...new Set([...text.matchAll(mention)].map((match) => match[1]))].filter((path) => !exists(path))
}

export function missingPathsInFiles() {
  // The compatibility fixture is frozen output of an old release, with that release's paths.
  return files
    .filter((file) => !file.startsWith('test/compat/'))
    .flatMap((file) => {
      const text = read(file)
      return text.includes('\0') ? [] : missingPaths(text).map((path) => `${file}: ${path}`)
    })
}

// A link to a folder stands for the pages directly in it.
export function pagesMissingFromIndex(prose = proseOf(index)) {
  const linked = new Set(localLinks(index, prose).map(({ path }) => path.replace(/\/$/, '')))
  const isPage = (file) => file.endsWith('.md') && (file.startsWith('docs/') || /^(?!README)[^/]+$/.test(file))
  return files.filter((file) => isPage(file) && file !== index && !linked.has(file) && !linked.has(dirname(file)))
}

// Images and links to headings count too.
export function readmeProblems(readme, prose = proseOf(readme)) {
  const count = linkTargets(prose).length
  const problems = count > readmeLinksMax ? [`${count} links: move some to ${index}`] : []
  if (!localLinks(readme, prose).some(({ path }) => path === index)) problems.push(`no link to ${index}`)
  return problems
}
