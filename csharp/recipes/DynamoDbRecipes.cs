using Amazon.DynamoDBv2;
using Amazon.DynamoDBv2.Model;

namespace Recipes;

public class DynamoDbRecipes(IAmazonDynamoDB dynamo)
{
    public async Task WriteFencedAsync(string id, string worker, long token)
    {
        #region fencing-dynamodb
        await dynamo.PutItemAsync(new PutItemRequest
        {
            TableName = "assignments",
            Item = new() { ["id"] = new() { S = id }, ["worker"] = new() { S = worker },
                           ["fence"] = new() { N = $"{token}" } },
            ConditionExpression = "attribute_not_exists(fence) OR fence <= :token",
            ExpressionAttributeValues = new() { [":token"] = new() { N = $"{token}" } },
        }); // ConditionalCheckFailedException: step down
        #endregion
    }
}
