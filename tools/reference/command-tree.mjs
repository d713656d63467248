// The program's commands and options, parsed from its --help output.
import { program, run } from '../../test/drill/server.mjs'

export function outputOf(...args) {
  const done = run(...args)
  if (done.code !== 0) throw new Error(`${program} ${args.join(' ')} failed: ${done.err ?? 'it cannot be started'}`)
  return done.out
}

const entryPattern = new RegExp(
  [
    /^ {2}(?<name>\S+)/,
    /(?: (?<type>TEXT|U?INT|FLOAT|PATH|DIR|FILE)(?::(?<constraint>INT in \[.*?\]|[^\s=]+))?)?/,
    /(?:(?:=| \[)(?<fallback>\S+?)\]?(?= |$))?/, // CLI11 2.1 writes TEXT=x, and 2.4 TEXT [x]
    /(?<repeatable> \.\.\.)?/,
    /(?<required> REQUIRED)?/,
    /(?: +Needs:(?<needs>(?: --\S+)+))?/,
    /(?: +(?<description>.*))?$/,
  ]
    .map((part) => part.source)
    .join(''),
)

function entriesOf(help, section) {
  const body = help.match(new RegExp(`^${section}:\\n((?: .*\\n)*)`, 'm'))?.[1] ?? ''
  // After a long signature the description starts on the next line.
  return body
    .replace(/\n {30}/g, '  ')
    .split('\n')
    .filter((line) => line.trim())
    .map((line) => {
      const entry = line.trimEnd().match(entryPattern)?.groups
      if (!entry) throw new Error(`cannot parse this line of --help: ${line}`)
      return { ...entry, needs: entry.needs?.trim().split(' ') ?? [], description: entry.description ?? '' }
    })
}

// {path, summary, positionals, options, subcommands}; `path` is the words after "chepiao".
export function commandTree(path = []) {
  const help = outputOf(...path, '--help')
  return {
    path,
    summary: help.split('\n')[0],
    positionals: entriesOf(help, 'Positionals'),
    options: entriesOf(help, 'Options').filter((option) => option.name !== '-h,--help'),
    subcommands: entriesOf(help, 'Subcommands').map((entry) => commandTree([...path, entry.name])),
  }
}

export const allCommands = (command) => [command, ...command.subcommands.flatMap(allCommands)]
