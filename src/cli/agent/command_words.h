#pragma once

#include <cstddef>
#include <expected>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "cli/agent/handed_task.h"
#include "platform/text/json_members.h"

namespace chepiao::agent {

// What stands for {name} in commands: the task's parameters, and
//   own_office  the terminal's
//   tag         names the task in a remark: T-17
//   day         of `date`: 25NOV
//   count       how many passengers
//   seats       how many of them are no infants on a lap
//   item        of a passenger's list, in a step for each of those: passengers/extras
//   choice      the task's `segment` and `places`, where it has them: S2/P1/P3
//   n           which one it is, in a step for each of them; their name, idNo ... besides
//   places      of the passengers among the names on the last screen: 1/3
// {contact|AGENCY} is AGENCY when there is none.
class command_words {
 public:
  // The task outlives it.
  command_words(handed_task const&, std::string_view own_office);

  void learn(std::string const& name, std::string value) { known_[name] = std::move(value); }
  // From here on it is about this one of a list, from 1.
  void turn_to(boost::json::value const& one, std::size_t number);
  void turn_to_item(std::string_view item) { item_ = item; }
  void turn_back() { one_ = nullptr; }
  // "product": the task or the passenger has it. "type=INF": with this value.
  bool is_given(std::string_view test) const;
  std::string param(std::string_view name) const {
    return std::string{string_at(task_.params, name)};
  }
  boost::json::array const& list(std::string_view name) const;

  // The command. Else the name of what is missing, or must not stand there: nothing that the task
  // says can begin another command.
  std::expected<std::string, std::string> fill(std::string_view pattern) const;

 private:
  std::optional<std::string> find(std::string const& name) const;
  std::optional<std::string> choice() const;

  handed_task const& task_;
  std::map<std::string, std::string> known_;
  boost::json::object const* one_ = nullptr;
  std::string item_;
};

// Latin letters in capitals, and a blank for the bar in "ZHANG/SAN".
std::string comparable_name(std::string_view);

}  // namespace chepiao::agent
