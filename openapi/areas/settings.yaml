defaults:
  tag: staff
  priority: money
  pool: catalog

operations:
  getOperatorSettings:
    route: GET /api/v1/admin/catalog/settings
    summary: Get the settings with their defaults and bounds
    description: The operator's details, invoice terms and selling settings of the catalog in force.
    permission: {zh: 查看设置, en: See the settings, roles: [dispatcher, finance, auditor]}
    audit: status_only
    responses:
      200: {description: OK., schema: OperatorSettings}
    errors: [BadRequest, Unauthenticated, Forbidden, Unprocessable, Unavailable]

  changeOperatorSettings:
    route: PATCH /api/v1/admin/catalog/settings
    summary: Change settings
    description: Activates a catalog version that differs only in these settings. Drafts are not touched. A refused value is `invalid_field`,
      with the name of its setting in `field`.
    permission: {zh: 修改设置, en: Change the settings, roles: []}
    audit: status_only
    parameters:
      - name: If-Match
        in: header
        required: false
        description: The `etag` that was read. With it, the request is refused if any setting has changed since.
        schema: {type: string}
    body:
      required: true
      schema:
        x-unchecked: [properties]
        type: object
        required: [values]
        properties:
          values:
            type: object
            description: By name. Null restores the default.
            additionalProperties: {$ref: SettingValue}
            examples: [{hold-seconds: 900}]
          comment: {type: string, description: Of the version.}
          dry_run: {type: boolean, description: Only checks the values and reports the impact.}
    responses:
      200: {description: "`version` is null for a dry run, and if no value differs.", schema: CatalogActivation}
    errors:
      [
        BadRequest,
        Unauthenticated,
        Forbidden,
        Conflict,
        PreconditionFailed,
        BodyTooLarge,
        UnsupportedMediaType,
        Unprocessable,
        Unavailable
      ]

  getSettingsHistory:
    route: GET /api/v1/admin/catalog/settings/history
    summary: List the changes of settings
    description: Newest first, including those that drafts, imports and rollbacks made.
    permission: {zh: 查看设置的修改记录, en: See the history of the settings, roles: [dispatcher, finance, auditor]}
    audit: status_only
    parameters:
      - name: limit
        in: query
        required: false
        description: Entries to return.
        schema: {type: integer, minimum: 1, maximum: 200, default: 50}
      - name: cursor
        in: query
        required: false
        description: The `next_cursor` of the page before.
        schema: {type: string}
    responses:
      200:
        description: OK.
        schema:
          type: object
          required: [entries, next_cursor]
          properties:
            entries: {type: array, items: {$ref: SettingsHistoryEntry}}
            next_cursor: {type: [string, "null"]}
    errors: [BadRequest, Unauthenticated, Forbidden, Unprocessable, Unavailable]

schemas:
  SettingValue:
    oneOf:
      - {type: string}
      - {type: integer}
      - type: array
        items:
          oneOf:
            - type: object
              description: A tax rate.
              required: [from, permille]
              properties:
                from: {type: string, format: date}
                permille: {type: integer}
                products: {type: array, items: {type: string}, description: "Codes of the fares, extras and passes that it is for. Absent: the general rate."}
                country: {type: string, description: "Where it is due, as an ISO 3166-1 code. Absent: in the seller's country."}
                up_to_km: {type: integer, description: Only for rides of at most this length within that country.}
                cross_border: {type: boolean, description: Only for rides in more than one country.}
            - type: object
              description: The stations in a country other than the seller's.
              required: [code, stations]
              properties:
                code: {type: string, description: ISO 3166-1.}
                stations: {type: array, items: {type: string}}
            - type: object
              description: A border crossing between two consecutive stops.
              required: [between, km]
              properties:
                between: {type: array, items: {type: string}, description: The codes of both stations.}
                km: {type: object, additionalProperties: {type: integer}, description: The distance in each country.}
      - {type: "null"}

  OperatorSetting:
    type: object
    required: [name, group, type, title, help, value, effective, default, overridden_by]
    properties:
      name: {type: string}
      group: {type: string, enum: [operator, invoices, sales, accounts, connections, disruptions]}
      type: {type: string, enum: [text, url, currency, zone, country, tax_rates, station_countries, border_crossings, integer, choice]}
      title:
        type: object
        required: [en, zh]
        properties:
          en: {type: string}
          zh: {type: string}
      help:
        type: object
        required: [en, zh]
        properties:
          en: {type: string}
          zh: {type: string}
      value: {$ref: SettingValue, description: In the catalog.}
      effective: {$ref: SettingValue, description: What the server uses.}
      default: {$ref: SettingValue}
      overridden_by:
        type: [string, "null"]
        description: The flag or file that takes precedence in this run, such as `--hold-seconds`.
      min: {type: integer}
      max: {type: integer, description: "Of tax rates, in thousandths."}
      services_lacking_km: {type: array, items: {type: string}, description: "Of tax rates: up to ten services whose tax depends on kilometres that the timetable lacks."}
      unit: {type: string, enum: [seconds, minutes, hours, days, percent]}
      choices:
        type: array
        items:
          type: object
          required: [value, title]
          properties:
            value: {type: string}
            title:
              type: object
              required: [en, zh]
              properties:
                en: {type: string}
                zh: {type: string}

  OperatorSettings:
    type: object
    required: [version, etag, settings]
    properties:
      version: {type: integer, description: The catalog version in force.}
      etag: {type: string}
      settings: {x-unchecked: [type], type: array, items: {$ref: OperatorSetting}}

  SettingsHistoryEntry:
    type: object
    required: [version, at, source, author, comment, changes]
    properties:
      version: {type: integer}
      at: {type: string, format: date-time}
      source:
        type: [string, "null"]
        description: As in `CatalogVersion`. Null if an earlier version, which is no longer kept, may have made the changes.
      author: {type: [string, "null"]}
      comment: {type: string}
      changes:
        x-unchecked: [type]
        type: array
        items:
          type: object
          required: [name, before, after]
          properties:
            name: {type: string}
            before: {$ref: SettingValue}
            after: {$ref: SettingValue}
