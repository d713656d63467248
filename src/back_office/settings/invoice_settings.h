#pragma once

#include <boost/json.hpp>

#include "catalog/bundle/catalog_bundle.h"
#include "planning/catalog_drafts/draft_error.h"
#include "planning/catalog_drafts/field_reader.h"
#include "retail/documents/invoice_terms.h"

// The settings of the group `invoices`, which are the catalog's invoice terms as a flat list.

namespace chepiao {

boost::json::object invoice_setting_values(invoice_terms const&);

// The draft document `invoice-terms` for these settings; empty if everything has its default.
// Refusal: invalid_field.
draft_result<boost::json::object> invoice_document(field_reader const& settings,
                                                   catalog_bundle const&);

// A refusal of that document, with the setting's name in place of the document's key.
draft_error named_as_setting(draft_error);

}  // namespace chepiao
