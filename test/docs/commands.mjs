// A check that the commands and options named in a page exist.
import { allCommands } from '../../tools/reference/command-tree.mjs'
import { files, read } from '../../tools/reference/repository.mjs'
import { codeSpans, parse } from './markdown.mjs'

const flagsIn = (text) => text.match(/(?<![\w-])--[a-z][a-z0-9-]*/g) ?? []
const optionsOf = (command) => ['--help', ...command.options.map((option) => option.name)]

// `text` is what follows "chepiao".
function invocationProblems(tree, text) {
  let command = tree
  const options = optionsOf(tree)
  for (const word of text.trim().split(/\s+/)) {
    if (command.subcommands.length === 0 || !/^[a-z][a-z-]*$/.test(word)) break
    command = command.subcommands.find((each) => each.path.at(-1) === word)
    if (!command) return [`chepiao ${text}: no command "${word}"`]
    options.push(...optionsOf(command))
  }
  // A quoted value may be another program's command line.
  const flags = flagsIn(text.replace(/"[^"]*"|'[^']*'/g, ''))
  return flags.filter((flag) => !options.includes(flag)).map((flag) => `chepiao ${text}: no option ${flag}`)
}

// "chepiao" where a shell expects a command, up to the end of that command.
const invocation = /(?:^\s*(?:\$ )?|[|;&(]\s*|sudo (?:-u \S+ )?)(?:[\w./-]*\/)?chepiao +([^|;&)#\n]*)/gm

// Pages for contributors also describe ./dev, the simulators and the benchmarks, which have options of their own.
const isForContributors = (page) => /^(CONTRIBUTING|docs\/(benchmarks|internals|performance)|test\/|sim\/|bench\/)/.test(page)
const isToolSource = (file) =>
  /^(dev$|\.ci\/|tools\/|sim\/|bench\/|test\/(?!docs\/))/.test(file) && !file.endsWith('.md')
const toolFlags = new Set(files.filter(isToolSource).flatMap((file) => flagsIn(read(file))))

export function commandProblems(tree, page, markdown = read(page)) {
  const { blocks, prose } = parse(markdown)
  const spans = codeSpans(prose)
  const scripts = blocks.filter((block) => ['', 'sh', 'bash', 'console'].includes(block.language))
  const snippets = [...spans, ...scripts.map((block) => block.text.replaceAll('\\\n', ' '))]
  const invocations = snippets.flatMap((snippet) => [...snippet.matchAll(invocation)].map((match) => match[1]))

  // Prose often drops the program's name, as in `serve --demo`, or names an option alone.
  const startsWithCommand = (span) => tree.subcommands.some((each) => span.startsWith(`${each.path[0]} --`))
  const known = new Set(allCommands(tree).flatMap(optionsOf))
  const isKnown = (flag) => known.has(flag) || (isForContributors(page) && toolFlags.has(flag))
  const loneFlags = spans.filter((span) => span.startsWith('--')).flatMap(flagsIn)
  return [
    ...[...invocations, ...spans.filter(startsWithCommand)].flatMap((text) => invocationProblems(tree, text)),
    ...loneFlags.filter((flag) => !isKnown(flag)).map((flag) => `no command has the option ${flag}`),
  ]
}
