// The documentation tests: `node test/docs/run.mjs`. The environment variable CHEPIAO names the program to test.
import { commandTree } from '../../tools/reference/command-tree.mjs'
import { files } from '../../tools/reference/repository.mjs'
import { commandProblems } from './commands.mjs'
import { runExamples } from './examples.mjs'
import { brokenLinks, missingPathsInFiles, pagesMissingFromTable } from './links.mjs'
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
const operations = pages.filter((page) => page.startsWith('docs/operations/'))
const inEveryPage = (problemsOf) => pages.flatMap((page) => problemsOf(page).map((problem) => `${page}: ${problem}`))

try {
  const tree = commandTree()
  await selfTest(tree, check)
  check(`links and anchors in ${pages.length} pages`, inEveryPage(brokenLinks))
  check(`commands and options in ${pages.length} pages`, inEveryPage((page) => commandProblems(tree, page)))
  check('pages that files mention by path', missingPathsInFiles())
  for (const readme of readmes) check(`${readme} lists every page`, pagesMissingFromTable(readme))
  for (const page of [...readmes, 'docs/quickstart.md', ...operations]) await runExamples(page, check)
} catch (error) {
  check('the tests ran to their end', [error.stack])
}
console.log(`${passed} passed, ${failed} failed`)
process.exitCode = failed === 0 ? 0 : 1
