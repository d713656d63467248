// The types and fields of published events, from the JSON Schema in this checkout.
import { readFileSync } from 'node:fs'
import { fieldsOf } from './openapi.mjs'

export function eventNames() {
  const schema = JSON.parse(readFileSync(new URL('../../../openapi/events.schema.json', import.meta.url), 'utf8'))
  const envelope = fieldsOf(schema, { properties: schema.properties }).map((field) => `envelope ${field}`)
  return envelope.concat(schema.allOf.flatMap((rule) => {
    const type = rule.if.properties.type.const
    return [type, ...fieldsOf(schema, rule.then.properties.data).map((field) => `${type} ${field}`)]
  }))
}
