// C++ structs for the contract's schemas, a header each, with the lists of fields that server/contract reads and writes by.
import { lookUp } from './source.mjs'

/** @typedef {import('./source.mjs').Node} Node */

const keywords = new Set(['auto', 'break', 'case', 'class', 'default', 'delete', 'export', 'float', 'for', 'long', 'new', 'operator',
  'private', 'public', 'register', 'return', 'short', 'signed', 'switch', 'template', 'this', 'void'])
const scalars = { integer: 'contract::integer', number: 'double', boolean: 'bool', string: 'contract::text' }
const formats = { 'date-time': 'contract::timestamp', date: 'chepiao::service_day' }

/** @param {string} name @returns {string} */
export const pascalCase = (name) => name.replace(/(?:^|[^A-Za-z0-9]+)(.)/g, (_, letter) => letter.toUpperCase())
/** @param {string} name @returns {string} */
const memberOf = (name) => name.replace(/\W/g, '_').replace(/^\d/, 'n$&') + (keywords.has(name) ? '_' : '')
/** @param {string} code @returns {string} the includes for the structs that it names */
export const includesFor = (code) => [...new Set(code.match(/(?<=contract::)[A-Z]\w*/g))].sort()
  .map((name) => `#include "contract/schemas/${name}.h"\n`).join('')
/** A designated initializer, without the undefined members. @param {Node} members @returns {string} */
export const initializer = (members) =>
  `{${Object.entries(members).filter(([, value]) => value !== undefined).map(([name, value]) => `.${name} = ${value}`).join(', ')}}`

export class Structs {
  /** @type {Map<string, string>} the text of each struct's header */
  headers = new Map()
  /** @type {Map<string, string>} */
  #definitions = new Map()

  /** @param {Node} schemas */
  constructor(schemas) {
    this.schemas = schemas
  }

  /** Follows references, merges allOf, and takes out null and the unchecked keywords. @param {Node} schema @returns {Node} */
  #normalized(schema) {
    const { $ref, allOf, oneOf, anyOf, ...own } = schema
    let out = own
    if ($ref) out = { 'x-name': $ref, ...this.#normalized(lookUp(this.schemas, $ref)), ...own }
    const parts = allOf?.map((each) => this.#normalized(each))
    if (parts?.every((each) => each.properties)) {
      const properties = Object.assign({}, ...parts.map((each) => each.properties))
      out = { type: 'object', properties, required: parts.flatMap((each) => each.required ?? []), ...own }
    }
    const choices = oneOf ?? anyOf
    if (choices && !own.properties && own.type !== 'string') {
      const values = choices.filter((each) => each.type !== 'null')
      out = { ...(values.length === 1 ? this.#normalized(values[0]) : { choices: values }), ...own }
      out.nullable ||= values.length < choices.length
    }
    if (Array.isArray(out.type)) {
      const types = out.type.filter((each) => each !== 'null')
      out = { ...out, type: types.length === 1 ? types[0] : undefined, nullable: types.length < out.type.length }
    }
    for (const keyword of own['x-unchecked'] ?? []) {
      if (keyword === 'required') out.mayBeAbsent = true
      else if (keyword === 'additionalProperties') out.isOpen = true
      else if (keyword === 'type') out = { mayBeAbsent: out.mayBeAbsent }
      else if (keyword === 'properties') out = { ...out, properties: undefined, additionalProperties: undefined }
      else delete out[keyword]
    }
    return out
  }

  /** @param {Node} given @param {string} name of its struct, if it needs one and has no name @returns {string} */
  typeOf(given, name) {
    const schema = this.#normalized(given)
    const type = this.#valueType(schema, schema['x-name'] ?? (Object.hasOwn(this.schemas, name) ? `${name}Field` : name))
    return schema.nullable && type !== 'boost::json::value' ? `std::optional<${type}>` : type
  }

  /** @param {Node} schema @param {string} name @returns {string} */
  #valueType(schema, name) {
    if (schema['x-rendered']) return 'contract::rendered_json'
    if (schema.choices?.every((each) => this.#normalized(each).properties)) {
      return `std::variant<${schema.choices.map((each, i) => this.typeOf(each, `${name}${i + 1}`)).join(', ')}>`
    }
    if (schema.type === 'array') return `std::vector<${this.typeOf(schema.items ?? {}, `${name}Item`)}>`
    if (schema.type !== 'object') return formats[schema.format] ?? scalars[schema.type] ?? 'boost::json::value'
    if (schema.properties || schema.additionalProperties === false) return this.#define(name, schema)
    if (typeof schema.additionalProperties !== 'object') return 'boost::json::object'
    return `contract::dictionary<${this.typeOf(schema.additionalProperties, `${name}Value`)}>`
  }

  /** Those of the value, then of its elements. @param {Node} given @param {boolean} mayBeEmpty @returns {string[]} */
  #constraints(given, mayBeEmpty) {
    const schema = this.#normalized(given)
    const isText = schema.type === 'string'
    const minLength = schema['x-empty'] === 'allowed' ? 0 : schema.minLength ?? (mayBeEmpty ? 0 : 1)
    const own = initializer({
      min: isText ? minLength : schema.minimum ?? schema.minItems,
      max: schema['x-max-bytes'] ? undefined : schema.maximum ?? schema.maxItems ?? schema.maxLength ?? schema.maxProperties,
      bytes_max: schema['x-max-bytes'],
      choices: isText && schema.enum ? JSON.stringify(schema.enum.filter((each) => each !== null).join('\n')) : undefined,
      empty_is_absent: schema['x-empty'] === 'absent' || undefined,
      is_unindexed: schema['x-unindexed'],
    })
    const element = schema.type === 'array' ? schema.items ?? {} : !schema.properties && schema.additionalProperties
    return typeof element === 'object' ? [own, ...this.#constraints(element, false)] : [own]
  }

  /** @param {string} name @param {Node} schema @returns {string} its type */
  #define(name, { properties = {}, required = [], isOpen, isQuery, 'x-extends': base }) {
    const definition = JSON.stringify([properties, required, isOpen])
    if (this.#definitions.get(name) === definition) return `contract::${name}`
    if (this.#definitions.has(name)) throw new Error(`two different schemas are called ${name}: give one an x-name`)
    this.#definitions.set(name, definition)

    let [members, reads, writes] = ['', '', '']
    if (!isOpen) reads += `    in.only({${Object.keys(properties).map((field) => `"${field}"`).join(', ')}});\n`
    if (base) [members, writes] = [`  contract::${base} base;\n`, '    this->base.write_fields(out);\n']
    for (const [field, given] of Object.entries(properties)) {
      if (base && field in this.schemas[base].properties) continue
      const schema = this.#normalized(given)
      const member = memberOf(field)
      const type = this.typeOf(given, name + pascalCase(field))
      const isRequired = required.includes(field) && !schema.mayBeAbsent
      const presence = isRequired ? 'required' : isQuery && 'default' in schema ? 'defaulted' : 'optional'
      // Without an initializer, gcc refuses a designated initializer that leaves the member out.
      if (presence === 'required') members += `  ${type} ${member}${schema.nullable ? ' = {}' : ''};\n`
      if (presence === 'defaulted') members += `  ${type} ${member} = ${JSON.stringify(schema.default)};\n`
      if (presence === 'optional') members += `  std::optional<${type}> ${member} = {};\n`
      const constraints = this.#constraints(given, isQuery && !isRequired).map((each) => `contract::constraints${each}`)
      reads += `    in.${presence}("${field}", this->${member}, {${constraints.join(', ')}});\n`
      writes += `    out.${presence}("${field}", this->${member});\n`
    }
    const method = (signature, body) => `\n  void ${signature} {\n${body}  }\n`
    const code = `struct ${name} {\n${members}${base ? '' : method('read_fields([[maybe_unused]] auto& in)', reads)}`
      + `${isQuery ? '' : method('write_fields([[maybe_unused]] auto& out) const', writes)}};\n`
    this.headers.set(name, `#pragma once\n\n${includesFor(code)}#include "server/contract/values.h"\n\n`
      + `namespace chepiao::api::contract {\n\n${code}\n}\n`)
    return `contract::${name}`
  }

  /** @param {string} name @param {Node[]} parameters @returns {string} the type of a struct of query parameters */
  queryType(name, parameters) {
    const asRead = (schema) => (this.#normalized(schema).type ? schema : { type: 'string', mayBeAbsent: this.#normalized(schema).mayBeAbsent })
    const properties = Object.fromEntries(parameters.map((each) => [each.name, asRead(each.schema)]))
    const required = parameters.filter((each) => each.required).map((each) => each.name)
    return this.#define(name, { properties, required, isOpen: true, isQuery: true })
  }
}
