#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "agency/dispatch/command.h"
#include "platform/base/ids.h"
#include "platform/base/result.h"

namespace chepiao::bureau {

enum class task_source : std::uint8_t { page, api, schedule, host };

constexpr auto kInlineMax = std::size_t{256}
                            << 10;  // bytes of parameters, or of a result in one piece
constexpr auto kRequestIdMax = std::size_t{128};
constexpr auto kCallbackUrlMax = std::size_t{2048};

// A task as somebody publishes it. Whether they may was looked at before.
struct publication {
  agency::accept_task wish{};  // `request` and `fingerprint` are filled in from what follows
  task_source source{};
  std::string request_id{};  // the user's own name of it: asked again, it is the same task
  std::string parameters{};  // a JSON object; names people, so it is kept sealed
  // The parameters as they identify a repeated request, where the stored form depends on the
  // office that was chosen. Empty: `parameters`.
  std::string identifying_parameters{};
  // How it is to be done (priority, terminals ...), where that is not as usual: a JSON object, or
  // empty. With other choices it is another request.
  std::string choices{};
  // What the user is told that it is called; empty: request_id.
  std::string known_as{};
  std::string callback_url{};    // empty: nobody is called when it ends
  std::uint64_t credential = 0;  // whose secret signs the callback; for callback_signer
  bool tells_when_done = false;  // in the user's inbox; of a failure it always hears
};

// With how a new one stands at that moment; of one that is repeated only the books can tell.
struct published_task : agency::accepted_task {
  agency::task_state state{};
  agency::fine_units fee{};
};

// What the journal knows a request by.
digest128 request_digest(account_id, std::string_view request_id);

// The same for the same operation with the same values and choices, however their JSON is written.
// The secret keeps those who see the journal from trying out names and numbers. Refusal:
// invalid_field (params), not an object.
result<digest128> fingerprint_of(digest256 const& secret, publication const&);

}  // namespace chepiao::bureau
