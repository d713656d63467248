#pragma once

#include <string>

#include "identity/accounts/identity.h"
#include "platform/text/json_text.h"
#include "server/common/order_text.h"

namespace chepiao::api {

// The JSON value of `document_type`: null for a passenger without a document.
inline void append_document_type(std::string& out, document_type type) {
  if (type == document_type::none) {
    out += "null";
  } else {
    append_quoted(out, api::text_of(type));
  }
}

}  // namespace chepiao::api
