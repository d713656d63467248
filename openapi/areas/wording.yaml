defaults:
  tag: staff
  pool: console

operations:
  getTexts:
    route: GET /api/v1/texts/{language}
    tag: shop
    summary: Get the texts that the operator has reworded
    description: Those of the parts `shop`, `names` and `errors`, which a shop shows.
    access: public
    pool: none
    priority: browse
    cache: by_handler
    parameters:
      - &language {name: language, in: path, required: true, schema: {type: string, enum: [zh, en, de, fr, es]}}
    responses:
      200: {description: "OK, with an ETag.", schema: RewordedTexts}
      304: {description: Not changed since the ETag in If-None-Match.}
    errors: [NotFound, Unavailable]

  setLanguages:
    route: PUT /api/v1/admin/languages
    summary: Choose the passengers' languages
    description: "`GET /api/v1/settings` lists them."
    permission: {zh: 选择旅客语言, en: Choose the passengers' languages, roles: []}
    priority: money
    audit: with_response
    body: OfferedLanguages
    responses:
      200: {description: The languages., schema: OfferedLanguages}
    errors: [BadRequest, Unauthenticated, Forbidden, UnsupportedMediaType, Unprocessable, Unavailable]

  listTexts:
    route: GET /api/v1/admin/texts/{language}
    summary: List all texts that passengers read in a language
    permission: {zh: 查看旅客文案, en: View the passengers' texts, roles: []}
    priority: money
    parameters: [*language]
    responses:
      200: {description: "The texts, by key.", schema: PassengerTexts}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

  rewordText:
    route: PUT /api/v1/admin/texts/{language}/{key}
    summary: Reword a text
    description: It takes effect at once. The text is one paragraph of plain text, with the placeholders of the original.
    permission: {zh: 修改旅客文案, en: Reword a text, roles: []}
    priority: money
    audit: with_response
    parameters:
      - *language
      - &key {name: key, in: path, required: true, schema: {type: string}}
    body: Rewording
    responses:
      200: {description: The text., schema: PassengerText}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, UnsupportedMediaType, Unprocessable, Unavailable]

  resetText:
    route: DELETE /api/v1/admin/texts/{language}/{key}
    summary: Restore the original of a text
    permission: {zh: 恢复旅客文案, en: Reset a text, roles: []}
    priority: money
    audit: with_response
    parameters: [*language, *key]
    responses:
      204: {description: The original is in force.}
    errors: [Unauthenticated, Forbidden, NotFound, Unavailable]

schemas:
  OfferedLanguages:
    type: object
    required: [languages]
    properties:
      languages:
        type: array
        description: Each once. The first is the default.
        minItems: 1
        maxItems: 5
        items: {type: string, enum: [zh, en, de, fr, es]}

  RewordedTexts:
    type: object
    required: [texts]
    properties:
      texts: {type: object, description: By key., additionalProperties: {type: string}}

  PassengerText:
    type: object
    required: [key, original]
    properties:
      key: {type: string, examples: [email.greeting]}
      original: {type: string}
      text: {type: string, description: The operator's version. Absent if there is none.}

  PassengerTexts:
    type: object
    required: [texts]
    properties:
      texts: {type: array, items: {$ref: PassengerText}}

  Rewording:
    type: object
    required: [text]
    properties:
      text: {type: string, maxLength: 1000}
