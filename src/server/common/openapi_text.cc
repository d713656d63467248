#include "server/common/openapi_text.h"

namespace chepiao::api::ops {
namespace {

// Made from openapi/chepiao.json by cmake/embed.cmake.
constexpr char kText[] = {
// NOLINT: a literal
#include "openapi_text.inc"
};

}  // namespace

std::string_view openapi_text() {
  return {kText, sizeof kText - 1};
}

}  // namespace chepiao::api::ops
