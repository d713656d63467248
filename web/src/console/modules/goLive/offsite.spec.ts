import { expect, it } from 'vitest'
import { newRecoveryKey, restoreCommand } from './offsite'

it('makes a new key of 160 bits each time', () => {
  expect(newRecoveryKey()).toMatch(/^([0-9A-F]{4}-){9}[0-9A-F]{4}$/)
  expect(newRecoveryKey()).not.toBe(newRecoveryKey())
})

it('writes the restore command without the secret, and keeps a folder one word', () => {
  const bucket = { storage: 's3', bucket: 'b', prefix: 'shop', endpoint: 'https://s3.example.org', secret_key: 'hidden' }
  expect(restoreCommand(bucket, 'key.txt')).toBe('AWS_ACCESS_KEY_ID=... AWS_SECRET_ACCESS_KEY=... chepiao restore s3://b/shop --endpoint https://s3.example.org --recovery-key-file key.txt --data data')
  expect(restoreCommand({ storage: 'folder', folder: "/mnt/Kim's disk" }, 'key.txt')).toContain(String.raw`restore '/mnt/Kim'\''s disk' --`)
})
