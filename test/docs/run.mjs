// The documentation tests: `node test/docs/run.mjs`. The environment variable CHEPIAO names the program to test.
import { commandTree } from '../../tools/reference/command-tree.mjs'
import { files } from '../../tools/reference/repository.mjs'
import { commandProblems } from './commands.mjs'
import { runExamples } from './examples.mjs'
import { brokenLinks, index, missingPathsInFiles, pagesMissingFromIndex, readmeLinksMax, readmeProblems } from './links.mjs'
import { unknownRoutes } from './routes.mjs'
import { selfTest } from './self-test.mjs'

let passed = 0
let failed = 0

function check(what, problems) {
  if (problems.length === 0) ++passed
  else ++failed
  console.log(`${problems.length === 0 ? 'ok    ' : 'FAILED'} ${what}`)
  for (const problem of problems) console.log(problem.replace(/^/gm, '         '))
}

const pages = files.filter((file) => file.endsWith('.md'))
const readmes = ['README.md', 'README.zh.md']
const quickstarts = ['docs/quickstart.md', 'docs/quickstart.zh.md']
const operations = pages.filter((page) => page.startsWith('docs/operations/'))
const inEveryPage = (problemsOf) => pages.flatMap((page) => problemsOf(page).map((problem) => `${page}: ${problem}`))

try {
  const tree = commandTree()
  await selfTest(tree, check)
  check(`links and anchors in ${pages.length} pages`, inEveryPage(brokenLinks))
  check(`commands and options in ${pages.length} pages`, inEveryPage((page) => commandProblems(tree, page)))
  check(`operations of the API in ${pages.length} pages`, inEveryPage(unknownRoutes))
  check('pages that files mention by path', missingPathsInFiles())
  check(`${index} lists every page`, pagesMissingFromIndex())
  for (const readme of readmes) {
    check(`${readme} has at most ${readmeLinksMax} links, one of them to the index`, readmeProblems(readme))
  }
  for (const page of [...readmes, ...quickstarts, ...operations]) await runExamples(page, check)
} catch (error) {
  check('the tests ran to their end', [error.stack])
}
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
