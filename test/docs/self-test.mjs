// Tests of the documentation checks themselves: each must report a planted mistake.
import { read } from '../../tools/reference/repository.mjs'
import { commandProblems } from './commands.mjs'
import { matchesOutput } from './examples.mjs'
import { brokenLinks, index, missingPaths, pagesMissingFromIndex, readmeLinksMax, readmeProblems } from './links.mjs'
import { unknownRoutes } from './routes.mjs'
import { Shell } from './shell.mjs'

async function failuresOf(script) {
  const shell = new Shell()
  try {
    await shell.run(script)
    return []
  } catch (error) {
    return [error.message]
  } finally {
    await shell.close()
  }
}

export async function selfTest(tree, check) {
  const inPage = (markdown) => commandProblems(tree, 'README.md', markdown)
  const found = {
    'an unknown command': inPage('Run `chepiao staff promote bob`.'),
    "another command's option": inPage('```sh\nsudo -u chepiao chepiao verify \\\n  --listen :80\n```'),
    'an unknown option in an indented block': inPage('Run:\n\n    chepiao serve --mail x'),
    'an unknown option on its own': inPage('Set `--mail`.'),
    'an unknown operation': unknownRoutes('README.md', '`GET /api/v1/orders/42?x=1` and `PATCH /api/v1/orders`'),
    'a link to a missing file': brokenLinks('README.md', '[a](absent.md)'),
    'a link to a missing heading': brokenLinks('README.md', '[a](docs/quickstart.md#absent)'),
    'a page that the index lacks': pagesMissingFromIndex(read(index).replaceAll('(guide/shop.md)', '')).filter(
      (page) => page === 'docs/guide/shop.md',
    ),
    'one link too many': readmeProblems('README.md', `![a](a.png) ${`[a](${index}) `.repeat(readmeLinksMax)}`),
    'a README without the index': readmeProblems('README.md', '[a](docs/quickstart.md)'),
    // Joined, so that this file does not itself mention a missing page.
    'a missing page in a comment': missingPaths(['// See docs', 'absent.md.'].join('/')),
    'a failing command in a pipeline': await failuresOf('false | cat\ntrue'),
    'different output': matchesOutput('...\nclean', '1 rows\nnot clean\n') ? [] : ['differs'],
  }
  for (const [mistake, problems] of Object.entries(found)) {
    check(`self-test: reports ${mistake}`, problems.length === 1 ? [] : [`reported ${problems.length} problems`])
  }
}
