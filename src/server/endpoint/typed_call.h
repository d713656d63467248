#pragma once

#include <concepts>
#include <string>
#include <string_view>
#include <type_traits>
#include <utility>

#include "server/contract/reader.h"
#include "server/endpoint/context.h"

// The typed half of endpoint_table: reads a handler's arguments, and writes its result.

namespace chepiao::api {

// The body or the query as an object. Refusals: those of parse_body().
result<boost::json::value> request_input(public_context const&, contract::reader::source);
// The body's canonical text, perhaps without one field: for idempotency digests and quotes.
result<std::string> body_meaning(public_context const&, std::string_view without = {});
// A success with the operation's status and cache rule.
http::response success_response(public_context const&, std::string json);

// A handler's argument, for code that runs beside the handler, such as an audit snapshot.
template <typename Input>
result<Input> read_input(public_context const& c,
                         contract::reader::source kind = contract::reader::source::body) {
  auto const from = TRY(request_input(c, kind));
  auto input = Input();
  TRY(contract::reader::read(from, input, kind));
  return input;
}

namespace typed_call {

template <typename...>
struct type_list {};

template <typename Handler>
struct signature : signature<decltype(&Handler::operator())> {};
template <typename Result, typename Context, typename... Inputs>
struct signature<Result (*)(Context const&, Inputs...)> {
  using returned = Result;
  using context = Context;
  using inputs = type_list<std::remove_cvref_t<Inputs>...>;
};
template <typename Result, typename Class, typename... Parameters>
struct signature<Result (Class::*)(Parameters...) const> : signature<Result (*)(Parameters...)> {};

template <typename Parameter, typename Input>
concept takes = std::same_as<Parameter, Input> || std::same_as<Parameter, result<Input>>;

template <typename Operation, typename Handler, typename... Arguments>
auto invoke(type_list<>, Handler const& handler, Arguments&&... arguments) {
  return handler(std::forward<Arguments>(arguments)...);
}

// Reads the next parameter. Its refusal ends the call, unless the handler takes it as a result.
template <typename Operation,
          typename Next,
          typename... Rest,
          typename Handler,
          typename Context,
          typename... Read>
typename signature<Handler>::returned invoke(type_list<Next, Rest...>,
                                             Handler const& handler,
                                             Context const& c,
                                             Read&&... read) {
  using source = contract::reader::source;
  constexpr auto kIsBody = takes<Next, typename Operation::body>;
  static_assert(kIsBody || takes<Next, typename Operation::query>,
                "a handler's parameter is neither the operation's body nor its query");
  using input_type =
      std::conditional_t<kIsBody, typename Operation::body, typename Operation::query>;
  auto input = read_input<input_type>(c, kIsBody ? source::body : source::query);
  if constexpr (std::same_as<Next, input_type>) {
    if (!input) return std::unexpected{input.error()};
    return typed_call::invoke<Operation>(type_list<Rest...>{}, handler, c,
                                         std::forward<Read>(read)..., *std::move(input));
  } else {
    return typed_call::invoke<Operation>(type_list<Rest...>{}, handler, c,
                                         std::forward<Read>(read)..., std::move(input));
  }
}

// `value` points to a Returned.
template <typename Expected, typename Returned>
http::response response_of([[maybe_unused]] public_context const& c, [[maybe_unused]] void* value) {
  [[maybe_unused]] auto* const returned = static_cast<Returned*>(value);
  if constexpr (!std::same_as<Returned, Expected>) {
    static_assert(std::same_as<Returned, with_headers<Expected>>,
                  "a handler's result is not the operation's response");
    auto out = response_of<Expected, Expected>(c, &returned->body);
    replace_headers(out, returned->headers);
    if (returned->status != 0) out.status = returned->status;
    return out;
  } else if constexpr (std::is_void_v<Returned>) {
    return success_response(c, {});
  } else if constexpr (std::same_as<Returned, http::response>) {
    return std::move(*returned);
  } else {
    return success_response(c, contract::to_json(*returned));
  }
}

}  // namespace typed_call
}  // namespace chepiao::api
