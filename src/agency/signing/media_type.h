#pragma once

#include <cstdint>

#include "agency/signing/call.h"

namespace chepiao::signing {

enum class media_type : std::uint8_t {
  json,  // also what says nothing or anything else: old callers do
  form,
  bytes,  // an upload, without parameters
};

media_type media_type_of(call const&);

}  // namespace chepiao::signing
