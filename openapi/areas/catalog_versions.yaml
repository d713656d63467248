defaults:
  pool: catalog

operations:
  getGtfsFeed:
    route: GET /api/v1/gtfs.zip
    tag: search
    summary: The timetable as a GTFS Schedule feed
    description: Of the catalog version in force. See docs/reference/gtfs.md.
    access: public
    priority: browse
    rateLimit: browse
    scoresRisk: false # its readers are programs, which cannot answer a challenge
    pool: none
    responses:
      200: {description: "A zip archive, with an ETag.", content: {application/zip: {schema: {type: string, format: binary}}}}
      304: {description: The feed is the one that If-None-Match names.}
    errors: [TooManyAttempts, Unavailable]

  listCatalogVersions:
    route: GET /api/v1/admin/catalog/versions
    tag: staff
    summary: List catalog versions
    permission: {zh: 查看时刻表和票价版本, en: List catalog versions, roles: [dispatcher, finance, auditor]}
    priority: money
    responses:
      200:
        description: The newest 50, newest first.
        schema:
          type: object
          required: [in_force, overridden, versions]
          additionalProperties: false
          properties:
            in_force: {type: integer, description: 0 before the first version.}
            overridden:
              type: array
              description: The parts and settings for which the server's flags and files take precedence in this run, such as `quotas` or
                `settings.hold-seconds`.
              items: {type: string}
            versions: {type: array, items: {$ref: CatalogVersion}}
    errors: [Unauthenticated, Forbidden, Unavailable]

  getCatalogVersion:
    route: GET /api/v1/admin/catalog/versions/{n}
    tag: staff
    summary: Get a catalog version
    permission: {zh: 查看时刻表和票价版本详情, en: See a catalog version, roles: [dispatcher, finance, auditor]}
    priority: money
    parameters:
      - name: n
        in: path
        required: true
        description: The number of a catalog version.
        schema: {type: integer, minimum: 1}
    responses:
      200:
        description: Its metadata, its size and its texts.
        schema:
          type: object
          required: [version, network, texts]
          additionalProperties: false
          properties:
            version: {$ref: CatalogVersion}
            network:
              type: object
              required: [name, currency, zone, stations, services]
              additionalProperties: false
              properties:
                name: {type: string}
                currency: {type: string}
                zone: {type: string}
                stations: {type: integer}
                services: {type: integer}
            texts:
              x-unchecked: [properties]
              type: object
              description: Each in the format of its file; empty means the default.
              required: [formations, quotas, forecasts, transfer_times, sale_times, invoice_terms, settings, products]
              additionalProperties: false
              properties:
                formations: {type: string}
                quotas: {type: string}
                forecasts: {type: string}
                transfer_times: {type: string}
                sale_times: {type: string}
                preset: {type: string}
                invoice_terms: {type: string}
                settings: {type: string}
                products: {type: string}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  compareCatalogVersions:
    route: GET /api/v1/admin/catalog/versions/{n}/difference
    tag: staff
    summary: Compare two catalog versions
    permission: {zh: 比较时刻表和票价版本, en: Compare catalog versions, roles: [dispatcher, finance, auditor]}
    priority: money
    parameters:
      - name: n
        in: path
        required: true
        description: The number of a catalog version.
        schema: {type: integer, minimum: 1}
      - name: from
        in: query
        required: false
        description: The version to compare with; by default the parent.
        schema: {type: integer, minimum: 1, maximum: 4294967295}
    responses:
      200:
        description: The changes that lead from one version to the other.
        schema:
          type: object
          required: [from, to, difference]
          additionalProperties: false
          properties:
            from: {type: integer, description: 0 is an empty network.}
            to: {type: integer}
            difference: {$ref: CatalogDifference}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unprocessable, Unavailable]

  exportCatalogVersion:
    route: GET /api/v1/admin/catalog/versions/{n}/export
    tag: staff
    summary: A catalog version in the native format
    description: "`chepiao import native` reads the archive. See docs/reference/timetable-format.md."
    permission: {zh: 导出时刻表和票价版本, en: Export a catalog version, roles: [dispatcher, finance, auditor]}
    priority: browse
    parameters:
      - name: n
        in: path
        required: true
        description: The number of a catalog version.
        schema: {type: integer, minimum: 1}
    responses:
      200: {description: A zip archive., content: {application/zip: {schema: {type: string, format: binary}}}}
    errors: [Unauthenticated, Forbidden, NotFound, Conflict, Unavailable]

  rollBackCatalog:
    route: POST /api/v1/admin/catalog/versions/{n}/rollback
    tag: staff
    summary: Activate a new version with the content of this one
    description: Classes that were added since stay, and so do after-sale rules that have come into force. If tickets would lose their place and
      `on_conflict` is `refuse`, the answer is `catalog_conflict` with the `impact`.
    permission: {zh: 回滚时刻表和票价, en: Roll the catalog back, roles: []}
    priority: money
    audit: status_only
    askedAgain: another
    parameters:
      - name: n
        in: path
        required: true
        description: The number of a catalog version.
        schema: {type: integer, minimum: 1}
    body: {required: false, schema: CatalogRollback}
    responses:
      200: {description: "The new version is in force, or this was a dry run.", schema: CatalogActivation}
    errors: [BadRequest, Unauthenticated, Forbidden, NotFound, Conflict, BodyTooLarge, UnsupportedMediaType, Unprocessable, Unavailable]

schemas:
  ConflictPolicy:
    type: string
    description: "What happens to tickets that would lose their train, stop or seat. `refuse`: the version is not activated. `move`: to another
      train that has room, else refunded. `refund`: in full."
    enum: [refuse, move, refund]

  CatalogVersion:
    x-unchecked: [properties]
    type: object
    required: [number, parent, in_force, digest, created_at, source, author, comment, on_conflict, draft, restores]
    additionalProperties: false
    properties:
      number: {type: integer, description: Rises in order of activation.}
      parent: {type: [integer, "null"], description: The version that it was made from.}
      in_force: {type: boolean}
      digest: {type: string, description: "SHA-256 of the content, in hex."}
      created_at: {type: string, format: date-time}
      source:
        type: string
        description: "`upgrade` is the catalog that release 0.1.0 left. `departure`: staff added or shifted one. `realtime`: a realtime feed added
          trips."
        enum: [upgrade, import, draft, rollback, forecast, settings, departure, realtime]
      author: {type: [string, "null"], description: A username; null for the command line or an erased account.}
      comment: {type: string}
      on_conflict: {$ref: ConflictPolicy}
      draft: {type: [string, "null"], description: The draft that was activated.}
      restores: {type: [integer, "null"], description: The version that a rollback returned to.}

  CatalogActivation:
    x-unchecked: [properties]
    type: object
    required: [version, impact, problems, overridden, risks, unsellable]
    additionalProperties: false
    properties:
      version: {description: The new version; null for a dry run., oneOf: [{$ref: CatalogVersion}, {type: "null"}]}
      impact: {$ref: CatalogImpact}
      problems:
        type: array
        description: Only a dry run answers 200 with problems. Its impact is then empty.
        items: {$ref: CatalogProblem}
      overridden:
        type: array
        description: The parts and settings for which the server's flags and files take precedence in this run, such as `quotas` or
          `settings.hold-seconds`.
        items: {type: string}
      risks: {type: array, description: "Of an import, or a draft with a feed.", items: {$ref: ImportRisk}}
      unsellable: {$ref: Unsellable}

  CatalogChanges:
    type: object
    required: [added, removed, changed, items]
    additionalProperties: false
    properties:
      added: {type: integer}
      removed: {type: integer}
      changed: {type: integer}
      items:
        type: array
        description: The first 1,000.
        items:
          type: object
          required: [change, name, key, fields]
          additionalProperties: false
          properties:
            change: {type: string, enum: [added, removed, changed]}
            name: {type: string, description: "A station's name, a train's numbers, a fare's stations and class."}
            key: {type: string, description: "A station's code, a service's key, a rule set's id. Of a discount, `return` or the size of a group."}
            fields: {type: array, description: "What changed, such as `times`, `stops` or `days`.", items: {type: string}}
            amount_before: {type: integer, description: "Of a fare between two stations or a product, in minor units."}
            amount_after: {type: integer}
            name_en: {type: string, description: "Of a station, a fare between stations, a product or a passenger type."}
            percent_before: {type: integer, description: "Of a product, a passenger type or a discount."}
            percent_after: {type: integer}

  CatalogDifference:
    x-unchecked: [properties]
    type: object
    required: [network, stations, services, formations, fares, rules, products, discounts, passenger_types, texts]
    additionalProperties: false
    properties:
      network:
        type: array
        description: Those of `name`, `url`, `currency`, `zone`, `classes`, `calendars` and `transfers` that differ.
        items: {type: string}
      stations: {$ref: CatalogChanges}
      services: {$ref: CatalogChanges}
      formations: {$ref: CatalogChanges}
      fares: {$ref: CatalogChanges}
      rules: {$ref: CatalogChanges}
      products: {$ref: CatalogChanges}
      discounts: {$ref: CatalogChanges}
      passenger_types: {$ref: CatalogChanges}
      texts: {type: array, description: "The texts that differ, such as `quotas` or `settings`.", items: {type: string}}

  CatalogRollback:
    type: object
    additionalProperties: false
    properties:
      parent:
        type: integer
        description: The version that must be in force, else `catalog_outdated`. It makes a retry safe.
        minimum: 1
        maximum: 4294967295
      comment: {type: string, description: "At most 1,000 bytes.", maxLength: 1000, x-max-bytes: 1000, x-empty: allowed}
      on_conflict: {$ref: ConflictPolicy}
      dry_run: {type: boolean, description: Only compute the impact.}

  Unsellable:
    type: object
    description: The services on which some stops, or all, cannot be booked for lack of a fare.
    required: [count, services]
    additionalProperties: false
    properties:
      count: {type: integer}
      services:
        type: array
        description: The first 1,000.
        items:
          type: object
          required: [service, key, no_fare, no_fare_from, no_fare_to]
          properties:
            service: {type: string, description: Its train numbers.}
            key: {type: string}
            no_fare: {type: boolean, description: It has no fare at all; then the two lists are empty.}
            no_fare_from: {type: array, description: The stops from which no ride has a fare., items: {type: string}}
            no_fare_to: {type: array, description: The stops to which none has., items: {type: string}}
