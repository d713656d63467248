// The off-site copy's form: which fields its storage needs, and the recovery key.
type Values = Record<string, string | undefined>

const bucketFields = ['endpoint', 'bucket', 'access_key', 'secret_key', 'prefix', 'region']

export const isUnusedField = (name: string, { storage }: Values): boolean => (storage === 'folder' ? bucketFields.includes(name) : name === 'folder')

export function newRecoveryKey(): string {
  const groups = [...crypto.getRandomValues(new Uint16Array(10))]
  return groups.map((group) => group.toString(16).padStart(4, '0')).join('-').toUpperCase()
}

const shellWord = (text: string): string => (/^[\w./:-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`)

export function restoreCommand(values: Values, keyFile: string): string {
  const typed = (name: string, otherwise = ''): string => values[name]?.trim() || otherwise
  const region = typed('region') ? ['--region', typed('region')] : []
  const isFolder = values['storage'] === 'folder'
  const source = isFolder ? [typed('folder', 'FOLDER')] : [`s3://${typed('bucket', 'BUCKET')}/${typed('prefix')}`, '--endpoint', typed('endpoint', 'URL'), ...region]
  const command = ['chepiao', 'restore', ...source, '--recovery-key-file', keyFile, '--data', 'data'].map(shellWord).join(' ')
  return isFolder ? command : `AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=... ${command}`
}
