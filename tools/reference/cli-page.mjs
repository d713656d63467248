// The command reference, from the --help of every subcommand. An option that commands share is described once.
import { isDeepStrictEqual } from 'node:util'
import { allCommands, commandTree } from './command-tree.mjs'
import { code, page, table } from './markdown.mjs'
import { optionTable, usageOf } from './option-table.mjs'

// An option is common if this many top-level commands, or their subcommands, have it.
const commonMin = 3

const takesSettings = (command) => ['serve', 'check'].includes(command.path.join(' '))
const parametersOf = (command) => (takesSettings(command) ? [] : [...command.positionals, ...command.options])
const has = (options, option) => options.some((each) => isDeepStrictEqual(each, option))
const distinctParameters = (commands) => commands.flatMap(parametersOf).filter((option, i, all) => !has(all.slice(0, i), option))

// A synopsis refers to a common option by its name, so only the first meaning of a name can be common.
function commonOptions(families) {
  return distinctParameters(families.flat())
    .filter((option) => families.filter((family) => has(family.flatMap(parametersOf), option)).length >= commonMin)
    .filter((option, i, all) => all.findIndex(({ name }) => name === option.name) === i)
}

function synopsisOf(command, common) {
  const bracketed = (option, text) => (option.required ? text : `[${text}]`)
  const positionals = command.positionals.map((each) => bracketed(each, usageOf(each)))
  const options = parametersOf(command).filter((each) => has(common, each)).map((each) => bracketed(each, each.name))
  return code([...command.path, ...positionals, ...options].join(' '))
}

function section(family, common) {
  const [parent] = family
  const commands = family.filter((command) => command.subcommands.length === 0 || parametersOf(command).length > 0)
  const options = distinctParameters(commands)
    .filter((option) => !has(common, option))
    .map((option) => {
      const takers = commands.filter((command) => has(parametersOf(command), option))
      const names = takers.map((command) => code(command.path.at(-1))).join(', ')
      return takers.length === commands.length ? option : { ...option, description: `${names}: ${option.description}` }
    })
  const rows = commands.map((command) => [synopsisOf(command, common), command.summary])
  return [
    `## chepiao ${parent.path[0]}`,
    commands.length === 1 ? `${rows[0].join(': ')}.` : table(['command', 'purpose'], rows),
    takesSettings(parent) && 'Its options are listed under [settings](settings.md).',
    options.length > 0 && optionTable(options),
  ]
}

export function cliPage() {
  const program = commandTree()
  const families = program.subcommands.map(allCommands)
  const common = commonOptions(families)
  return page(
    '# Commands',
    `Every command takes \`--help\`, and \`chepiao\` itself takes ${program.options.map(({ name }) => code(name)).join(', ')}. The subcommands of \`jobs\`,\n` +
      '`keys` and `watch` also take the options of their parent. The exit codes are listed in\n' +
      '[install and configure](../operations/install-and-configure.md#exit-codes).',
    'An option applies to all commands of its section, unless its description names some. These common options apply\n' +
      'where a command shows them:',
    optionTable(common),
    ...families.flatMap((family) => section(family, common)),
  )
}
