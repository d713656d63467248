defaults:
  tag: staff
  pool: console

operations:
  getTexts:
    route: GET /api/v1/texts/{language}
    tag: shop
    summary: Get the texts that the operator has reworded or translated
    description: Rewordings are those of the parts `shop`, `names` and `errors`, which a shop shows.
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

  listTranslations:
    route: GET /api/v1/admin/translations/{language}
    summary: List the operator's own texts with their translations
    permission: {zh: 查看译文, en: View the translations, roles: []}
    priority: money
    parameters:
      - *language
      - {name: q, in: query, required: false, description: "Part of the text or its translation, in any case.", schema: {type: string}}
      - {name: missing, in: query, required: false, description: Only those that lack a translation., schema: {type: boolean}}
      - {name: limit, in: query, required: false, schema: {type: integer, minimum: 1, maximum: 1000, default: 25}}
    responses:
      200: {description: "The first that match, with stations last.", schema: OperatorTexts}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Unprocessable, Unavailable]

  translateText:
    route: PUT /api/v1/admin/translations/{language}
    summary: Set or delete the translation of one of the operator's texts
    description: It takes effect at once, also for tickets that are sold. A language has at most 10,000 translations and 16 MB.
    permission: {zh: 修改译文, en: Translate a text, roles: []}
    priority: money
    audit: without_bodies
    bodyLimit: 1048576
    parameters: [*language]
    body: TextTranslation
    responses:
      204: {description: It is in force.}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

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
      translations:
        type: object
        description: Of the operator's own texts but long pages, by their `source` (see `TextTranslation`). Absent if there are none.
        additionalProperties: {type: string}

  TextTranslation:
    type: object
    required: [source, text]
    properties:
      source: {type: string, description: "The English text, such as a `name_en`, or else the only one.", examples: [Nuremberg]}
      text: {type: string, description: "One line of at most 1,000 bytes, or a page's Markdown of at most 100,000. Empty deletes it.", minLength: 0, examples: [Nürnberg]}

  OperatorText:
    type: object
    required: [kind, source, untranslated, missing]
    properties:
      kind:
        type: string
        description: "`unused`: a translation whose source has since been changed or deleted. Sold tickets may still show it."
        enum: [name, sign_in, product, description, passenger_type, proof, class, page_title, page, city, station, directions, unused]
      source: {type: string}
      untranslated: {type: string, description: What a reader of the language sees without a translation.}
      text: {type: string, description: The translation. Absent if there is none.}
      missing: {type: boolean, description: "There is none, and `untranslated` is in another language."}

  OperatorTexts:
    type: object
    required: [texts, total, missing]
    properties:
      texts: {type: array, items: {$ref: OperatorText}}
      total: {type: integer, description: Of those that match.}
      missing: {type: object, description: "How many translations each offered language lacks.", additionalProperties: {type: integer}}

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
