import type { Problem } from '@/api/problem'
import { i18n } from '@/i18n'

// The entries of an IP allow list, however they were separated, also in full-width characters.
export const addressList = (typed: string): string[] => typed.normalize('NFKC').replaceAll('。', '.').split(/[\s,;、]+/).filter(Boolean)

// What to do about a refused callback address. Nothing for other problems.
export function callbackAdvice({ code, field }: Problem): string | undefined {
  if (field !== 'url' && field !== 'callback_url') return undefined
  if (code === 'address_not_allowed') return i18n.global.t('a.keys.addressNotAllowed')
  return code === 'invalid_field' ? i18n.global.t('a.keys.badUrl') : undefined
}

// A shell script that submits a signed availability query.
export function sampleRequest(origin: string, params: object): string {
  return String.raw`key='API_KEY' secret='SECRET'
body='${JSON.stringify(params)}'
time=$(date +%s) id=$(openssl rand -hex 16)
digest=$(printf %s "$body" | openssl dgst -sha256 -r | cut -c 1-64)
signature=$(printf 'CP2-HMAC-SHA256\nPOST\n/api/query_av\n%s\n%s\n%s\n' "$time" "$id" "$digest" |
  openssl dgst -sha256 -hmac "$secret" -binary | base64)
curl ${origin}/api/query_av -H 'Content-Type: application/json' --data-binary "$body" \
  -H "X-CP-Key: $key" -H "X-CP-Timestamp: $time" -H "X-CP-Nonce: $id" -H "X-CP-Signature: v1=$signature"`
}
