// Names of jobs, accounts and channels become file names and parts of URLs.
const nameLengthMax = 30

// The key of the message that says what is wrong with a new name, if anything is.
export function nameProblem(text: string, taken: readonly { name: string }[]): string | undefined {
  const name = text.trim()
  if (!name) return 'w.form.nameMissing'
  if (/[/\\]|^\./.test(name) || name.length > nameLengthMax) return 'w.form.nameInvalid'
  return taken.some((each) => each.name === name) ? 'w.form.nameTaken' : undefined
}

// The suggestion, with a number if it is taken.
export function freeName(suggestion: string, taken: readonly { name: string }[]): string {
  const base = suggestion.replace(/[/\\]/g, ' ').replace(/^\.+/, '').slice(0, nameLengthMax - 3).trim()
  let name = base
  for (let number = 2; taken.some((each) => each.name === name); number++) name = `${base} ${number}`
  return name
}
