/* Kafka's tools only print their usage if the server, or a group command's group, is missing. */

const SERVER = '--bootstrap-server HOST:PORT';
const GROUP_COMMAND = `kafka-consumer-groups.sh ${SERVER} --group GROUP`;

export const DESCRIBE_GROUP = `${GROUP_COMMAND} --describe`;
export const RESET_OFFSETS = `${GROUP_COMMAND} --reset-offsets`;
export const DESCRIBE_TOPICS = `kafka-topics.sh ${SERVER} --describe`;
